"""Provides what clusters of PostgreSQL have in common, whichever program promotes their standbys."""
import glob
import os

from .cluster import ask

AS_POSTGRES = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "--pdeathsig=keep"]
PATH = os.pathsep.join([*glob.glob("/usr/lib/postgresql/*/bin"), os.defpath])


class Postgres:
    """Adds PostgreSQL queries to a Cluster, as a mixin."""

    def sql(self, i, statement):
        return ask("psql", "-XAt", "-h", self.hosts[i], "-p", "5432", "-U", "postgres", "-c", statement).strip()

    def is_streaming(self, i):
        return self.sql(i, "select status from pg_stat_wal_receiver") == "streaming"

    def takes_writes(self, i):
        return "INSERT" in self.sql(i, "create table if not exists t (a int); insert into t values (1)")

    def works(self, _):
        return any(self.takes_writes(i) for i in self.survivors())
