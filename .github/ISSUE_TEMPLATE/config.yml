blank_issues_enabled: true
contact_links:
  - name: Report a vulnerability
    url: https://github.com/rota-scheduler/rota/security/advisories/new
    about: Report security problems privately, not in an issue.
  - name: Troubleshooting
    url: https://github.com/rota-scheduler/rota/blob/HEAD/docs/troubleshooting/README.md
    about: Look up common symptoms, their causes and their fixes.
