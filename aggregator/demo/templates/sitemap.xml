<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
{% for entry_path, modified in entries %}
<url><loc>{{ outlet.origin }}{{ entry_path }}</loc><lastmod>{{ modified|iso }}</lastmod></url>
{% endfor %}
</urlset>
