"""pidfd - os.pidfd_open() and signal.pidfd_send_signal(), which a Python that was built for old kernels lacks (conda's, for example)."""

import ctypes
import os

SYS_PIDFD_SEND_SIGNAL, SYS_PIDFD_OPEN = 424, 434        # the same on x86, Arm and RISC-V
LIBC = ctypes.CDLL(None, use_errno=True)


def system_call(*arguments: int) -> int:
    result = LIBC.syscall(*map(ctypes.c_long, arguments))
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def pidfd_open(pid: int) -> int:
    return system_call(SYS_PIDFD_OPEN, pid, 0)


def pidfd_send_signal(pidfd: int, number: int) -> None:
    system_call(SYS_PIDFD_SEND_SIGNAL, pidfd, number, 0, 0)
