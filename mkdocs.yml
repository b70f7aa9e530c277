# ./dev docs builds the manual in build/site. It first copies the pages, so that links between folders work as on GitHub.
site_name: swarmplan
site_description: What does your application on Docker Swarm survive?
docs_dir: build/site_source
site_dir: build/site
use_directory_urls: false  # The pages open as files, without a web server.
strict: true

theme:
  name: material
  custom_dir: docs/site/theme
  font: false  # The theme would load its fonts from the internet.
  features: [navigation.sections, navigation.top]
extra:
  homepage: index.html
extra_css: [manual.css]

hooks: [docs/site/check_links.py, docs/site/inline_search.py]

markdown_extensions:
  - pymdownx.highlight:
      pygments_lang_class: true
  - pymdownx.magiclink
  - pymdownx.superfences
  - toc:
      permalink: true
      toc_depth: 3
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}  # These are the anchors of GitHub.

nav:
  - Get started:
      - Overview: README.md
      - Install: docs/install.md
      - Guide: docs/guide.md
      - Writing a spec: docs/specs.md
      - In an outage: docs/outage.md
  - How-to guides:
      - Check an application:
          - Stack files: docs/stack-files.md
          - Several stacks: docs/stacks.md
          - Fix the files: docs/fixing.md
          - Recipes: docs/recipes.md
          - Lint: docs/lint.md
          - Check in CI: docs/ci.md
      - Test failures:
          - In a browser: docs/page.md
          - On real engines: docs/rehearsal.md
          - With your application: docs/rehearsing-your-application.md
      - Build a Swarm:
          - Machines: docs/machines.md
          - Network: docs/network.md
          - DNS: docs/dns.md
          - Edges: docs/edges.md
      - Run a Swarm:
          - Check a running Swarm: docs/running-swarm.md
          - Deploy: docs/deploying.md
          - Variables and env files: docs/variables.md
          - Migrate, reboot and upgrade: docs/changes.md
          - Recover a Swarm: docs/recovery.md
      - Run a recipe:
          - PostgreSQL: examples/recipes/postgres/README.md
          - Operate PostgreSQL: examples/recipes/postgres/OPERATIONS.md
          - MariaDB: examples/recipes/mariadb/README.md
          - Operate MariaDB: examples/recipes/mariadb/OPERATIONS.md
          - Redis: examples/recipes/redis/README.md
          - Operate Redis: examples/recipes/redis/OPERATIONS.md
          - Traefik: examples/recipes/traefik/README.md
      - Examples:
          - A rehearsal: examples/rehearsal/README.md
          - PostgreSQL in three zones: examples/postgres/README.md
          - AWS with OpenTofu: examples/aws-opentofu/README.md
          - Appwrite: examples/appwrite/README.md
          - Appwrite without a Swarm: examples/appwrite/decentralized/README.md
          - Regions and edges: examples/edge/README.md
      - Report a vulnerability: SECURITY.md
  - Reference:
      - Commands: docs/commands.md
      - Spec: docs/spec.md
      - Compose files: docs/compose.md
      - Rules: docs/rules.md
      - Products: docs/products.md
      - Engine releases: docs/engines.md
      - Glossary: docs/glossary.md
      - Changelog: CHANGELOG.md
  - Concepts:
      - Reports: docs/report.md
      - Availability: docs/availability.md
      - Dependencies: docs/dependencies.md
      - Data quorums: docs/data-quorums.md
      - Managers: docs/quorum.md
      - Capacity: docs/capacity.md
      - Placement: docs/placement.md
      - Distance: docs/distance.md
      - Evidence: docs/evidence.md
      - Work on swarmplan:
          - Architecture: ARCHITECTURE.md
          - Contributing: CONTRIBUTING.md
          - Testing: docs/testing.md
