// The kinds of machine on which each kind of program can run.

/** Returns the reason why this kind of machine cannot run external programs, or null. */
export function problemWithExternalPrograms(): string | null {
  if (process.platform !== 'win32') return null;
  return 'external programs need POSIX named pipes, which Windows lacks: run splitbrain in WSL (https://learn.microsoft.com/windows/wsl)';
}

/** Returns the reason why this kind of machine cannot run native programs, or null. */
export function problemWithNativePrograms(): string | null {
  if (process.platform === 'linux' && process.arch === 'x64') return null;
  return (
    'native programs run only on x86-64 Linux. Use a remote machine or a CI job of that kind, or WSL 2 on an x86-64 PC. ' +
    'On Apple Silicon, a container is not enough: the virtual machine must emulate a whole x86-64 computer, as qemu-system-x86_64 does'
  );
}
