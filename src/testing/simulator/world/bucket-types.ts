/** The bucket types of a simulated cluster: the blog's, and those that a test defines. */

import { z } from 'zod'

import { blogTenant } from '../../../assembly/store/tenant.ts'
import { defaultTypeProps, type BucketPropsMap } from '../../../embedded/ring/bucket-props.ts'

export type CustomTypes = Readonly<
  Record<string, Readonly<Record<string, number | boolean | string>>>
>

const normaliseName = (name: string): string => name.toLowerCase().replace(/[_-]/g, '')

/** Riak accepts any property name, so `allowMult` would silently have no effect. */
function checkSpelling(props: object, context: z.RefinementCtx): void {
  for (const name of Object.keys(props)) {
    const known = [...defaultTypeProps.keys(), 'datatype'].find(
      (each) => normaliseName(each) === normaliseName(name),
    )
    if (known !== undefined && known !== name)
      context.addIssue({
        code: 'custom',
        path: [name],
        message: `Riak calls this property "${known}"`,
      })
  }
}

export const customTypesSchema: z.ZodType<CustomTypes> = z.record(
  z.string().min(1),
  z.record(z.string(), z.union([z.number(), z.boolean(), z.string()])).superRefine(checkSpelling),
)

/** @throws TypeError if a custom type would replace one that the blog servers need. */
export function collectBucketTypes(
  {
    servers,
    lastWriteWins,
  }: { readonly servers: number; readonly lastWriteWins?: boolean | undefined },
  custom: CustomTypes = {},
): ReadonlyMap<string, BucketPropsMap> {
  const types = new Map(servers > 0 ? blogTenant.bucketTypes : [])
  for (const [type, props] of Object.entries(custom)) {
    if (types.has(type))
      throw new TypeError(
        `the blog uses the bucket type "${type}": choose another name, or set servers: 0`,
      )
    types.set(type, new Map(Object.entries(props)))
  }
  // Data types require siblings.
  if (lastWriteWins === true)
    for (const [type, props] of types)
      types.set(type, new Map(props).set('allow_mult', props.has('datatype')))
  return types
}
