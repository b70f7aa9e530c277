"""A stateful mock of a Swarm manager, for the real Docker client on a unix socket. It starts no container.

Tests use `MockSwarm` in mock_swarm.py. A request passes these modules:

    server         HTTP, the log of writes, refusals and hooks
    api            the routes and filters of the Engine API, and the registry's answers from `registry`
    control        what Swarm accepts and stores, with the defaults from `specs`
    orchestrator   which tasks a service needs; `updater` replaces them, and `scheduler` places and starts them
    store          the objects

The rules and messages are those of swarmkit. Time is not modelled: Swarm has acted before a write is answered, and a
restart delay lasts until the next write or the next list of tasks. Resources, plugins and templates are not checked.
"""
from .mock_swarm import MockSwarm, Node

__all__ = ["MockSwarm", "Node"]
