<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" xmlns:news="http://www.google.com/schemas/sitemap-news/0.9" xmlns:image="http://www.google.com/schemas/sitemap-image/1.1">
{% for draft in drafts %}
<url>
<loc>{{ outlet.origin }}{{ story_path(draft) }}</loc>
<lastmod>{{ draft.modified|iso(zone) }}</lastmod>
<news:news>
<news:publication><news:name>The Limelight Dispatch</news:name><news:language>en</news:language></news:publication>
<news:publication_date>{{ draft.published|iso(zone) }}</news:publication_date>
<news:title>{{ draft.title }}</news:title>
</news:news>
<image:image><image:loc>{{ outlet.origin }}/media/{{ draft.slug }}.svg</image:loc></image:image>
</url>
{% endfor %}
</urlset>
