"""Parses the arguments of a test with servers: SWARMPLAN TIER [SYSTEM…]."""
import os
import sys


def read_arguments(tiers, usage):
    """Returns the program and the cases to run. `tiers` has the cases of each tier, and each begins with its system."""
    if len(sys.argv) < 3 or sys.argv[2] not in tiers:
        sys.exit(usage)
    cases, systems = tiers[sys.argv[2]], set(sys.argv[3:])
    known = {case[0].__name__ for case in cases}
    if not systems <= known:
        sys.exit(f"The systems of this tier are: {' '.join(sorted(known))}")
    return os.path.abspath(sys.argv[1]), [case for case in cases if not systems or case[0].__name__ in systems]
