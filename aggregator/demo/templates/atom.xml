<?xml version="1.0" encoding="utf-8"?>
<feed xmlns="http://www.w3.org/2005/Atom" xml:lang="en">
<title>The Limelight Dispatch</title>
<id>{{ outlet.origin }}/</id>
<link rel="self" href="{{ outlet.origin }}{{ path }}"/>
<link rel="alternate" type="text/html" href="{{ outlet.origin }}/celebrity"/>
<updated>{{ outlet.last_modified|iso }}</updated>
{% for draft in drafts %}
<entry>
<title>{{ draft.title }}</title>
<id>tag:dispatch.example,2026:{{ draft.number }}</id>
<link rel="alternate" type="text/html" href="{{ story_path(draft) }}?cmpid=atom"/>
<published>{{ draft.published|iso }}</published>
<updated>{{ draft.modified|iso }}</updated>
<author><name>{{ draft.author or draft.agency }}</name></author>
<category term="{{ draft.section }}"/>
<summary type="text">{{ draft.summary }}</summary>
</entry>
{% endfor %}
</feed>
