"""Prints each case whose result differs from that of Linux with ext4. Run this file there to check the expected values."""
import ctypes, errno, fcntl, mmap, os, resource, select, signal, socket, struct, sys, tempfile, threading, time
libc = ctypes.CDLL(None, use_errno=True)
libc.mmap.restype = ctypes.c_void_p


def attempt(f, *a):
    try:
        return f(*a)
    except OSError as e:
        return errno.errorcode.get(e.errno, 'timeout')


def listener():
    return socket.create_server(('127.0.0.1', 0))


def pair():
    l = listener()
    a = socket.create_connection(l.getsockname())
    return (a, l.accept()[0])


def blocked(call, action):
    out = []
    t = threading.Thread(target=lambda: out.append(attempt(call)), daemon=True)
    t.start()
    time.sleep(0.3)
    attempt(action)
    t.join(3)
    return out[0] if out else 'still blocked'


def file(name='f', data=b''):
    fd = os.open(name, os.O_RDWR | os.O_CREAT)
    os.write(fd, data)
    return fd


def watch(path, mask, action):
    fd = libc.inotify_init1(os.O_NONBLOCK)
    libc.inotify_add_watch(fd, path, mask)
    action()
    time.sleep(0.1)
    data = attempt(os.read, fd, 4096)
    out = []
    while isinstance(data, bytes) and data:
        _, m, _, n = struct.unpack('iIII', data[:16])
        out.append((m, data[16:16 + n].rstrip(b'\x00').decode()))
        data = data[16 + n:]
    return out


def shutdown_wakes_accept():
    l = listener()
    return blocked(l.accept, lambda: l.shutdown(socket.SHUT_RDWR))


def shutdown_wakes_udp():
    s = socket.socket(type=socket.SOCK_DGRAM)
    s.bind(('127.0.0.1', 0))
    return blocked(lambda: s.recv(9), lambda: s.shutdown(socket.SHUT_RDWR))


def rdhup_with_unread_data():
    a, b = pair()
    a.send(b'x')
    a.close()
    time.sleep(0.1)
    p = select.poll()
    p.register(b, select.POLLRDHUP)
    return [e for _, e in p.poll(500)]


def shutdown_after_reset():
    a, b = pair()
    a.send(b'x')
    time.sleep(0.1)
    b.close()
    time.sleep(0.1)
    return attempt(a.shutdown, socket.SHUT_RDWR)


def close_during_recv():
    a, b = pair()
    return blocked(lambda: a.recv(9), lambda: (a.close(), time.sleep(0.1), b.send(b'x')))


def accept_emfile_keeps_connection():
    l = listener()
    l.setblocking(False)
    a = socket.create_connection(l.getsockname())
    time.sleep(0.1)
    resource.setrlimit(resource.RLIMIT_NOFILE, (32, 32))
    spare = []
    while isinstance((fd := attempt(os.dup, 1)), int):
        spare.append(fd)
    first = attempt(l.accept)
    for fd in spare:
        os.close(fd)
    return (first, attempt(lambda: l.accept() and 'accepted'))


def accept_inherits_timeout():
    l = listener()
    l.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack('ll', 1, 0))
    a = socket.create_connection(l.getsockname())
    b = l.accept()[0]
    return blocked(lambda: b.recv(1), lambda: 0)


def reuseaddr_reserved_port():
    a = socket.socket()
    a.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    a.bind(('127.0.0.1', 0))
    return attempt(lambda: socket.create_server(a.getsockname()) and 'listening')


def nonblocking_refused():
    r = socket.socket()
    r.bind(('127.0.0.1', 0))
    s = socket.socket()
    s.setblocking(False)
    return attempt(s.connect, r.getsockname())


def pollerr_clears():
    a, b = pair()
    a.send(b'x')
    time.sleep(0.1)
    b.close()
    time.sleep(0.1)
    attempt(a.recv, 1)
    p = select.poll()
    p.register(a)
    return p.poll(0)[0][1] & select.POLLERR


def peek_waitall():
    a, b = pair()
    a.send(b'ab')
    return blocked(lambda: b.recv(4, socket.MSG_PEEK | socket.MSG_WAITALL), lambda: a.send(b'cd'))


def direct_unaligned():
    return attempt(os.write, os.open('f', os.O_WRONLY | os.O_CREAT | os.O_DIRECT), b'hello')


def listing_is_sorted():
    for n in range(30):
        os.close(file(f'{n:04}.wal'))
    return os.listdir() == sorted(os.listdir())


def mprotect_shared_file():
    at = libc.mmap(None, 4096, mmap.PROT_READ, mmap.MAP_SHARED, file(data=bytes(4096)), 0)
    return libc.mprotect(ctypes.c_void_p(at), 4096, 3) and errno.errorcode[ctypes.get_errno()]


def rwf_append():
    fd = file(data=b'first')
    os.pwritev(fd, [b'XX'], 0, os.RWF_APPEND)
    return os.pread(fd, 99, 0)


def lock_deadlock():
    fd = file(data=b'ab')
    fcntl.lockf(fd, fcntl.LOCK_EX, 1, 0)
    if os.fork() == 0:
        fcntl.lockf(fd, fcntl.LOCK_EX, 1, 1)
        attempt(fcntl.lockf, fd, fcntl.LOCK_EX, 1, 0)
        os._exit(0)
    time.sleep(1)
    return blocked(lambda: fcntl.lockf(fd, fcntl.LOCK_EX, 1, 1), lambda: 0)


def inotify_replaced():
    os.close(file('conf'))
    os.close(file('new'))
    return watch(b'conf', 3078, lambda: os.rename('new', 'conf'))


def inotify_touch():
    os.close(file('conf'))
    return watch(b'.', 4, lambda: os.utime('conf'))


def fallocate_blocks():
    fd = file()
    os.posix_fallocate(fd, 0, 1 << 20)
    return (os.fstat(fd).st_blocks, os.fstat(fd).st_size)


def pwrite_null():
    return attempt(os.pwrite, os.open('/dev/null', os.O_WRONLY), b'x', 0)


ON_LINUX = {
    shutdown_wakes_accept: 'EINVAL',
    shutdown_wakes_udp: b'',
    rdhup_with_unread_data: [8192],
    shutdown_after_reset: 'ENOTCONN',
    close_during_recv: b'x',
    accept_emfile_keeps_connection: ('EMFILE', 'accepted'),
    accept_inherits_timeout: 'EAGAIN',
    reuseaddr_reserved_port: 'listening',
    nonblocking_refused: 'EINPROGRESS',
    pollerr_clears: 0,
    peek_waitall: b'abcd',
    direct_unaligned: 'EINVAL',
    listing_is_sorted: False,
    mprotect_shared_file: 0,
    rwf_append: b'firstXX',
    lock_deadlock: 'EDEADLOCK',
    inotify_replaced: [(4, ''), (1024, ''), (32768, '')],
    inotify_touch: [(4, 'conf')],
    fallocate_blocks: (2048, 1048576),
    pwrite_null: 1,
}
failures = 0
for case, expected in ON_LINUX.items():
    if sys.argv[1:] not in ([], [case.__name__]):
        continue
    if os.fork() == 0:
        with tempfile.TemporaryDirectory() as directory:
            os.chdir(directory)
            actual = attempt(case)
        if actual != expected:
            os.write(1, f'{case.__name__}: {actual!r}, on Linux {expected!r}\n'.encode())
        os._exit(actual != expected)
    failures += os.wait()[1] != 0
sys.exit(f'{failures} differ' if failures else 0)
