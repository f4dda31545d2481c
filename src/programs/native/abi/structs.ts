/**
 * The structures of x86-64 Linux, with the fields that the simulator uses. A test compares every size and offset with
 * the headers.
 */
import { be16, be32, i16, i32, i64, raw, Struct, u8, u16, u32 } from './struct.ts';

/** stat(2). */
export const Stat = new Struct('struct stat', 144, {
  st_dev: i64(0),
  st_ino: i64(8),
  st_nlink: i64(16),
  st_mode: u32(24),
  st_uid: u32(28),
  st_gid: u32(32),
  st_size: i64(48),
  st_blksize: i64(56),
  st_blocks: i64(64),
  st_atim: raw(72, 16),
  st_mtim: raw(88, 16),
  st_ctim: raw(104, 16),
});

/** statx(2). */
export const Statx = new Struct('struct statx', 256, {
  stx_mask: u32(0),
  stx_blksize: u32(4),
  stx_nlink: u32(16),
  stx_uid: u32(20),
  stx_gid: u32(24),
  stx_mode: u16(28),
  stx_ino: i64(32),
  stx_size: i64(40),
  stx_blocks: i64(48),
  stx_atime: raw(64, 16),
  stx_ctime: raw(96, 16),
  stx_mtime: raw(112, 16),
  stx_dev_minor: u32(140),
});

/** statfs(2). */
export const Statfs = new Struct('struct statfs', 120, {
  f_type: i64(0),
  f_bsize: i64(8),
  f_blocks: i64(16),
  f_bfree: i64(24),
  f_bavail: i64(32),
  f_files: i64(40),
  f_ffree: i64(48),
  f_namelen: i64(64),
  f_frsize: i64(72),
  f_flags: i64(80),
});

/** getdents(2). */
export const Dirent = new Struct('struct dirent64', 280, {
  d_ino: i64(0),
  d_off: i64(8),
  d_reclen: u16(16),
  d_type: u8(18),
  d_name: raw(19, 256),
});

/** fcntl(2). */
export const Flock = new Struct('struct flock', 32, {
  l_type: i16(0),
  l_whence: i16(2),
  l_start: i64(8),
  l_len: i64(16),
  l_pid: i32(24),
});

/** inotify(7). */
export const InotifyEvent = new Struct('struct inotify_event', 16, {
  wd: i32(0),
  mask: u32(4),
  cookie: u32(8),
  len: u32(12),
});

/** utime(2). */
export const Utimbuf = new Struct('struct utimbuf', 16, { actime: i64(0), modtime: i64(8) });

/** timespec(3type). A `timeval` has the same layout. */
export const Timespec = new Struct('struct timespec', 16, { tv_sec: i64(0), tv_nsec: i64(8) });

/** timer_settime(2). An `itimerval` has the same layout. */
export const Itimerspec = new Struct('struct itimerspec', 32, { it_interval: raw(0, 16), it_value: raw(16, 16) });

/** times(2). */
export const Tms = new Struct('struct tms', 32, { tms_utime: i64(0) });

/** getrusage(2). */
export const Rusage = new Struct('struct rusage', 144, { ru_utime: raw(0, 16) });

/** getrlimit(2). */
export const Rlimit = new Struct('struct rlimit', 16, { rlim_cur: i64(0), rlim_max: i64(8) });

/** sysinfo(2). */
export const Sysinfo = new Struct('struct sysinfo', 112, {
  uptime: i64(0),
  totalram: i64(32),
  freeram: i64(40),
  procs: u16(80),
  mem_unit: u32(104),
});

/** uname(2). */
export const Utsname = new Struct('struct utsname', 390, {
  sysname: raw(0, 65),
  nodename: raw(65, 65),
  release: raw(130, 65),
  version: raw(195, 65),
  machine: raw(260, 65),
  domainname: raw(325, 65),
});

/** capget(2). */
export const CapabilityData = new Struct('struct __user_cap_data_struct', 12, {
  effective: u32(0),
  permitted: u32(4),
  inheritable: u32(8),
});

/** shmctl(2). */
export const IpcPerm = new Struct('struct ipc_perm', 48, {
  __key: i32(0),
  uid: u32(4),
  gid: u32(8),
  cuid: u32(12),
  cgid: u32(16),
  mode: u32(20),
});

/** shmctl(2). */
export const ShmidDs = new Struct('struct shmid_ds', 112, {
  shm_perm: raw(0, 48),
  shm_segsz: i64(48),
  shm_nattch: i64(88),
});

/** set_robust_list(2). */
export const RobustListHead = new Struct('struct robust_list_head', 24, { futex_offset: i64(8) });

/** sigaction(2). `si_status` shares its place with `si_value`. */
export const Siginfo = new Struct('siginfo_t', 128, {
  si_signo: i32(0),
  si_code: i32(8),
  si_pid: i32(16),
  si_uid: u32(20),
  si_value: raw(24, 8),
});

/** sigevent(3type). */
export const Sigevent = new Struct('struct sigevent', 64, {
  sigev_value: raw(0, 8),
  sigev_signo: i32(8),
  sigev_notify: i32(12),
  '_sigev_un._tid': i32(16),
});

/** signalfd(2). */
export const SignalfdSiginfo = new Struct('struct signalfd_siginfo', 128, {
  ssi_signo: u32(0),
  ssi_code: i32(8),
  ssi_pid: u32(12),
  ssi_uid: u32(16),
  ssi_status: raw(40, 4),
  ssi_int: raw(44, 4),
  ssi_ptr: raw(48, 8),
});

/** poll(2). */
export const Pollfd = new Struct('struct pollfd', 8, { fd: i32(0), events: i16(4), revents: i16(6) });

/** epoll_ctl(2). */
export const EpollEvent = new Struct('struct epoll_event', 12, { events: u32(0) });

/** recvmsg(2). */
export const Msghdr = new Struct('struct msghdr', 56, {
  msg_name: i64(0),
  msg_namelen: u32(8),
  msg_iov: i64(16),
  msg_iovlen: i64(24),
  msg_control: i64(32),
  msg_controllen: i64(40),
  msg_flags: i32(48),
});

/** recvmmsg(2). */
export const Mmsghdr = new Struct('struct mmsghdr', 64, { msg_len: u32(56) });

/** cmsg(3). */
export const Cmsghdr = new Struct('struct cmsghdr', 16, { cmsg_len: i64(0), cmsg_level: i32(8), cmsg_type: i32(12) });

/** socket(7). */
export const Linger = new Struct('struct linger', 8, { l_onoff: i32(0), l_linger: i32(4) });

/** unix(7). */
export const Ucred = new Struct('struct ucred', 12, { pid: i32(0), uid: u32(4), gid: u32(8) });

/** bind(2). */
export const Sockaddr = new Struct('struct sockaddr', 16, { sa_family: u16(0), sa_data: raw(2, 14) });

/** The largest address. */
export const SockaddrStorage = new Struct('struct sockaddr_storage', 128, { ss_family: u16(0) });

/** ip(7). */
export const SockaddrIn = new Struct('struct sockaddr_in', 16, {
  sin_family: u16(0),
  sin_port: be16(2),
  sin_addr: be32(4),
});

/** ipv6(7). */
export const SockaddrIn6 = new Struct('struct sockaddr_in6', 28, {
  sin6_family: u16(0),
  sin6_port: be16(2),
  sin6_addr: raw(8, 16),
  sin6_scope_id: u32(24),
});

/** tcp(7), as far as glibc declares it. */
export const TcpInfo = new Struct('struct tcp_info', 104, {
  tcpi_state: u8(0),
  tcpi_rto: u32(8),
  tcpi_snd_mss: u32(16),
  tcpi_rcv_mss: u32(20),
  tcpi_unacked: u32(24),
  tcpi_sacked: u32(28),
  tcpi_pmtu: u32(60),
  tcpi_snd_cwnd: u32(80),
  tcpi_advmss: u32(84),
});

/** netdevice(7). */
export const Ifconf = new Struct('struct ifconf', 16, { ifc_len: i32(0), ifc_buf: i64(8) });

/** netdevice(7). */
export const Ifreq = new Struct('struct ifreq', 40, {
  ifr_name: raw(0, 16),
  ifr_ifru: raw(16, 24),
  ifr_ifindex: i32(16),
});

/** netlink(7). */
export const SockaddrNl = new Struct('struct sockaddr_nl', 12, { nl_family: u16(0), nl_pid: u32(4) });

/** netlink(7). */
export const Nlmsghdr = new Struct('struct nlmsghdr', 16, {
  nlmsg_len: u32(0),
  nlmsg_type: u16(4),
  nlmsg_flags: u16(6),
  nlmsg_seq: u32(8),
  nlmsg_pid: u32(12),
});

/** rtnetlink(7). */
export const Rtattr = new Struct('struct rtattr', 4, { rta_len: u16(0), rta_type: u16(2) });

/** rtnetlink(7). */
export const Ifinfomsg = new Struct('struct ifinfomsg', 16, { ifi_type: u16(2), ifi_index: i32(4), ifi_flags: u32(8) });

/** rtnetlink(7). */
export const Ifaddrmsg = new Struct('struct ifaddrmsg', 8, {
  ifa_family: u8(0),
  ifa_prefixlen: u8(1),
  ifa_index: u32(4),
});

/** elf(5). */
export const ElfHeader = new Struct('Elf64_Ehdr', 64, {
  e_ident: raw(0, 16),
  e_type: u16(16),
  e_machine: u16(18),
  e_phnum: u16(56),
});

/** elf(5). */
export const ElfSegment = new Struct('Elf64_Phdr', 56, {
  p_type: u32(0),
  p_vaddr: i64(16),
  p_memsz: i64(40),
  p_align: i64(48),
});

/** PR_SET_MM_MAP in prctl(2). */
export const PrctlMmMap = new Struct('struct prctl_mm_map', 104, {
  start_code: i64(0),
  end_code: i64(8),
  start_data: i64(16),
  end_data: i64(24),
  start_brk: i64(32),
  brk: i64(40),
  start_stack: i64(48),
  arg_start: i64(56),
  arg_end: i64(64),
  env_start: i64(72),
  env_end: i64(80),
  auxv: i64(88),
  auxv_size: u32(96),
  exe_fd: u32(100),
});

/** The kernel's own layout, from <asm/signal.h>. */
export const Sigaction = new Struct('struct sigaction', 32, {
  sa_handler: i64(0),
  sa_flags: i64(8),
  sa_mask: raw(24, 8),
});

/** io_submit(2). */
export const Iocb = new Struct('struct iocb', 64, {
  aio_data: raw(0, 8),
  aio_rw_flags: i32(12),
  aio_lio_opcode: u16(16),
  aio_fildes: i32(20),
  aio_buf: i64(24),
  aio_nbytes: i64(32),
  aio_offset: i64(40),
  aio_flags: u32(56),
  aio_resfd: i32(60),
});

/** io_getevents(2). */
export const IoEvent = new Struct('struct io_event', 32, { data: raw(0, 8), obj: i64(8), res: i64(16) });
