<?xml version="1.0" encoding="UTF-8"?>
<sitemapindex xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
{% for child in children %}
<sitemap><loc>{{ outlet.origin }}{{ child }}</loc><lastmod>{{ outlet.last_modified|iso }}</lastmod></sitemap>
{% endfor %}
</sitemapindex>
