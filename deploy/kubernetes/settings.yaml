# Settings, named as in docs/settings.md with the prefix AGGREGATOR_. Secrets go into the Secret "aggregator"
# (see docs/containers.md): AGGREGATOR_INDEX, AGGREGATOR_INDEX_API_KEY, AGGREGATOR_BROKER, AGGREGATOR_MAIL_PASSWORD.
apiVersion: v1
kind: ConfigMap
metadata:
  name: aggregator
  namespace: aggregator
  labels: {app.kubernetes.io/name: aggregator}
data:
  AGGREGATOR_CONTACT: "https://example.org/crawler"  # yours: sites see it
  AGGREGATOR_TIMEZONE: "UTC"
  # Whatever can reach the Service can read the pages, so set this before you add an Ingress. Prometheus then needs a
  # job that sends a key, because a scrape by annotation sends none.
  # AGGREGATOR_WEB_PRIVATE: "true"
  AGGREGATOR_LOG_STYLE: "json"
  AGGREGATOR_READ_PROCESSES: "2"  # the pod's CPU limit; the default would count the cores of the node
