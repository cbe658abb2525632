/** Saves form values in Web Storage. Browsers may deny access to it, so failures are ignored. */

type StorageName = 'localStorage' | 'sessionStorage'
export type FormValues = Readonly<Record<string, string>>

/** Removes the entry if no values are given. */
export function storeValues(storage: StorageName, key: string, values?: FormValues): void {
  try {
    if (values) window[storage].setItem(key, JSON.stringify(values))
    else window[storage].removeItem(key)
  } catch {}
}

export function loadValues(storage: StorageName, key: string): FormValues {
  try {
    return (JSON.parse(window[storage].getItem(key) ?? '{}') as FormValues | null) ?? {}
  } catch {
    return {}
  }
}
