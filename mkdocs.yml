# ./dev docs builds the manual in build/site. It first copies the pages, so that links between folders work as on GitHub.
site_name: swarmplan
site_description: Plan a highly available Docker Swarm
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
  - Tasks:
      - Overview: README.md
      - Install: docs/install.md
      - Upgrade swarmplan: docs/upgrading.md
      - Quick start: docs/quick-start.md
      - Move from one Compose host: docs/from-compose.md
      - Describe your cluster: docs/cluster.md
      - Add your services: docs/services.md
      - Check it in CI: docs/ci.md
      - Deploy: docs/deploying.md
      - Back up and restore data: docs/data.md
      - Change the cluster: docs/changes.md
      - Recover from an outage: docs/outage.md
  - Advanced:
      - Replicated databases:
          - Overview: docs/recipes.md
          - PostgreSQL: examples/recipes/postgres/README.md
          - Operate PostgreSQL: examples/recipes/postgres/OPERATIONS.md
          - MariaDB: examples/recipes/mariadb/README.md
          - Operate MariaDB: examples/recipes/mariadb/OPERATIONS.md
          - Redis: examples/recipes/redis/README.md
          - Operate Redis: examples/recipes/redis/OPERATIONS.md
          - Traefik: examples/recipes/traefik/README.md
      - Several stacks and environments: docs/stacks.md
      - Run without a Swarm: docs/without-swarm.md
      - Check a running Swarm: docs/running-swarm.md
      - Machines: docs/machines.md
      - Network: docs/network.md
      - DNS and edges: docs/dns.md
      - Test failures: docs/rehearsal.md
      - Examples:
          - A rehearsal: examples/rehearsal/README.md
          - PostgreSQL in three zones: examples/postgres/README.md
          - AWS with OpenTofu: examples/aws-opentofu/README.md
          - Appwrite: examples/appwrite/README.md
          - Appwrite without a Swarm: examples/appwrite/decentralized/README.md
          - Regions and edges: examples/edge/README.md
  - The model:
      - Read the report: docs/report.md
      - How failures are modelled: docs/model.md
  - Reference:
      - Commands: docs/commands.md
      - Spec: docs/spec.md
      - Rules: docs/rules.md
      - Compose files: docs/compose.md
      - Deploy reference: docs/scripts.md
      - The plan folder: docs/plan.md
      - Lint: docs/lint.md
      - Data quorums: docs/data-quorums.md
      - Products: docs/products.md
      - Engine releases: docs/engines.md
      - Glossary: docs/glossary.md
      - Changelog: CHANGELOG.md
  - Contributors:
      - Architecture: ARCHITECTURE.md
      - Internals: docs/internals.md
      - Contributing: CONTRIBUTING.md
      - Testing: docs/testing.md
      - Evidence: docs/evidence.md
      - Report a vulnerability: SECURITY.md
