import { expect, test } from 'vitest'
import { readImageSize } from '../../../src/web/http/rendering/image-sizes.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { cpuMs } from '../../support/cpu-ms.ts'
import { gif, png, svg, rotatedJpeg, webp } from '../../support/image-headers.ts'

test('reads the dimensions of 500 corrupt images within the CPU time budget', () => {
  const random = seededRandom(4)
  const began = cpuMs()
  for (let n = 0; n < 500; n++) {
    const noise = Buffer.from(random.bytes(400))
    ;[png, gif, svg, webp, rotatedJpeg][n % 5]!.subarray(0, 16).copy(noise)
    readImageSize(noise)
  }
  expect(cpuMs() - began).toBeLessThan(10_000)
})
