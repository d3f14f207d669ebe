"""sitecustomize - hides undeclared packages from a Python process. harness/packages.py puts this folder on PYTHONPATH."""

import errno
import os
import sys

VARIABLE = "CLOSEDLOOP_PACKAGE_VIEW"    # the folder that packages.view() has made


def modules_hide() -> None:
    """Replaces the interpreter's third-party libraries with those of the view."""
    kept = [entry for entry in sys.path if not entry.endswith(("/site-packages", "/dist-packages"))]
    sys.path[:] = [*kept, f"{os.environ[VARIABLE]}/site-packages"]


def program_check(event: str, arguments: tuple) -> None:
    """PATH hides programs that are started by name. This hides those that are started by their path."""
    if event not in ("subprocess.Popen", "os.exec", "os.posix_spawn") or VARIABLE not in os.environ:
        return
    view, name = os.environ[VARIABLE], os.fsdecode(arguments[0])
    if "/" in name:
        path = os.path.realpath(name)
        with open(f"{view}/allowed", encoding="utf-8") as allowed:
            is_hidden = path.startswith("/usr/") and not f"{path}/".startswith(tuple(allowed.read().splitlines()))
    else:
        is_hidden = os.environ.get("PATH") == f"{view}/bin" and not os.path.exists(f"{view}/bin/{name}")
    if is_hidden:
        raise FileNotFoundError(errno.ENOENT, f'not installed, or not in the set "{os.path.basename(view)}" of tests/packages.txt', name)


sys.addaudithook(program_check)
# An installed program that is written in Python, such as gcovr, keeps its own libraries.
if VARIABLE in os.environ and not os.path.dirname(sys.argv[0]).endswith(("/bin", "/sbin")):
    modules_hide()
