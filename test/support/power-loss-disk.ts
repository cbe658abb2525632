/**
 * A file system that can simulate a power failure, losing all unsynced data.
 *
 * It is ext4 on an image file. `FS_IOC_SHUTDOWN` without a flush stops it immediately and discards cached writes.
 * Requires root, a loop device, mkfs.ext4 and perl.
 */

import { execFileSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'

const bytes = '1G'
/** `ioctl` with the number of FS_IOC_SHUTDOWN and EXT4_GOING_FLAGS_NOLOGFLUSH. */
const shutDown =
  'open(my $f, "<", $ARGV[0]) or die $!; my $how = pack("L", 2); ioctl($f, 0x8004587d, $how) or die $!'

export class PowerLossDisk {
  readonly folder: string
  readonly #image: string

  /** @param folder - the test's temporary folder, in which the disk is mounted. */
  constructor(folder: string) {
    this.#image = join(folder, 'disk.img')
    this.folder = join(folder, 'disk')
    mkdirSync(this.folder)
    execFileSync('truncate', ['-s', bytes, this.#image])
    execFileSync('mkfs.ext4', ['-q', '-F', this.#image])
    this.#mount()
  }

  #mount(): void {
    execFileSync('mount', ['-o', 'loop', this.#image, this.folder])
  }

  cutPower(): void {
    execFileSync('perl', ['-e', shutDown, this.folder])
  }

  /** All files on the disk must be closed first. */
  restorePower(): void {
    execFileSync('umount', [this.folder])
    this.#mount()
  }

  /** Unmounts lazily, because a process that is about to be killed may still have open files. */
  close(): void {
    execFileSync('umount', ['-l', this.folder])
  }
}

/**
 * @param folder - used for a trial mount. @returns why this machine cannot simulate a power failure, or undefined if it
 *   can.
 */
export function powerLossSkipReason(folder: string): string | undefined {
  if (process.getuid?.() !== 0) return 'mounting a file system requires root'
  try {
    const disk = new PowerLossDisk(folder)
    disk.cutPower()
    disk.close()
    return undefined
  } catch (error) {
    return String(error)
  }
}
