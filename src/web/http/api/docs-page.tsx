/** `/api/docs`: renders the OpenAPI document as HTML. */

import type { Context } from 'hono'
import type { Child } from 'hono/jsx'

import { englishPage } from '../admin/common/admin-page.tsx'
import type { AppContext } from '../context/app-context.ts'
import type { Env } from '../request/env.ts'
import type { ApiDocument, JsonSchema, OperationDocument, ContentDocument } from './openapi.ts'

export function docsPage(
  web: AppContext,
  c: Context<Env>,
  document: ApiDocument,
): Promise<Response> {
  return englishPage(web, c, {
    title: 'API reference',
    headers: { 'cache-control': 'public, max-age=300' },
    children: (
      <div class="docs">
        <Sidebar document={document} />
        <div id="introduction">
          <Introduction document={document} />
          {document.tags.map(({ name }) => (
            <Group name={name} document={document} />
          ))}
          <h2 id="bodies">Schemas</h2>
          {Object.entries(document.components.schemas).map(([name, schema]) => (
            <section class="body" id={bodyId(name)}>
              <h3>{name}</h3>
              {schema['description'] === undefined ? null : (
                <p>
                  <Text>{schema['description']}</Text>
                </p>
              )}
              <ul class="fields">
                {listFields(schema).map((field) => (
                  <Item {...field} />
                ))}
              </ul>
            </section>
          ))}
        </div>
        <a class="button to-contents" href="#contents">
          Contents
        </a>
      </div>
    ),
  })
}

function Sidebar({ document }: { readonly document: ApiDocument }): Child {
  return (
    <nav id="contents" aria-label="On this page">
      <a href="#introduction">Introduction</a>
      {document.tags.map(({ name }) => (
        <details>
          <summary>{name}</summary>
          <ul>
            {listOperations(document, name).map(({ path, method, operation }) => (
              <li>
                <a href={`#${operation.operationId}`}>
                  <Method name={method} />{' '}
                  <span>
                    {path
                      .replace(/^\/api/, '')
                      .split(/(?=\/)/)
                      .map((segment) => [segment, <wbr />])}
                  </span>
                </a>
              </li>
            ))}
          </ul>
        </details>
      ))}
      <details>
        <summary>Schemas</summary>
        <ul>
          {Object.keys(document.components.schemas)
            .toSorted()
            .map((name) => (
              <li>
                <a href={`#${bodyId(name)}`}>{name}</a>
              </li>
            ))}
        </ul>
      </details>
    </nav>
  )
}

function Method({ name }: { readonly name: string }): Child {
  return <span class={`method ${name}`}>{name.toUpperCase()}</span>
}

function Introduction({ document }: { readonly document: ApiDocument }): Child {
  const url = document.servers[0]?.url ?? ''
  return (
    <>
      <p>
        The API offers posts, comments, media and settings as JSON over HTTP. Published content is
        public. Everything else requires a token, which{' '}
        <code>npx ringpost token create --name me</code> prints once. This reference is also
        available as <a href="/api/openapi.json">openapi.json</a> (OpenAPI 3.1).
      </p>
      <pre tabindex={0}>
        <code>{`curl ${url}/api/posts

curl ${url}/api/posts \\
  -H "Authorization: Bearer $token" -H 'Content-Type: application/json' \\
  -d '{"title": "Hello", "body": "From *here*.", "status": "published"}'

curl -X PATCH ${url}/api/posts/ID \\
  -H "Authorization: Bearer $token" -H 'Content-Type: application/json' \\
  -H 'If-Match: "REVISION"' -d '{"tags": ["first"]}'`}</code>
      </pre>
      <ul>
        <li>
          <strong>Saving.</strong> <code>If-Match</code> identifies the revision that you edited.
          Send the <code>ETag</code> from your last read, or <code>*</code> for the current
          revision. Concurrent edits are merged, and <code>Ringpost-Merge</code> reports the result.
        </li>
        <li>
          <strong>Retries.</strong> After a 503, wait for the time given in <code>Retry-After</code>
          . With an <code>Idempotency-Key</code>, a repeated request takes effect only once.
        </li>
        <li>
          <strong>Pagination.</strong> Pass the <code>next</code> value of a response as the{' '}
          <code>cursor</code> of the following request. It is null on the last page.
        </li>
        <li>
          <strong>Unknown parameters and fields</strong> are rejected with 400 and 422. A resource
          can be sent back as it was read.
        </li>
        <li>
          <strong>Errors</strong> are <a href={`#${bodyId('Problem')}`}>problem details</a> with a
          stable <code>code</code> and advice on how to fix the request.
        </li>
      </ul>
    </>
  )
}

function listOperations(document: ApiDocument, tag: string) {
  return Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, operation]) =>
      operation.tags.includes(tag) ? [{ path, method, operation }] : [],
    ),
  )
}

function Group({ name, document }: { readonly name: string; readonly document: ApiDocument }) {
  return (
    <>
      <h2 id={groupId(name)}>{name}</h2>
      {listOperations(document, name).map((each) => (
        <Operation {...each} />
      ))}
    </>
  )
}

function Operation(props: { path: string; method: string; operation: OperationDocument }): Child {
  const { path, method, operation } = props
  const { operationId, summary, description, security, requestBody } = operation
  // Path parameters can be seen in the path.
  const parameters = (operation.parameters ?? []).filter((each) => each.in !== 'path')
  const [scope] = security.at(-1)?.['token'] ?? []
  return (
    <section class="operation" id={operationId}>
      <h3>
        <Method name={method} /> <code>{path}</code>
      </h3>
      <p>
        <Text>{summary}</Text> <Text>{description}</Text>
      </p>
      <p class="need">
        {scope === undefined ? 'No token required.' : `Requires a token with the ${scope} scope.`}
      </p>
      {parameters.length === 0 ? null : (
        <ul class="fields">
          {parameters.map(({ name, in: location, required, description, schema }) => {
            const more = (location === 'header' ? ', header' : '') + (required ? ', required' : '')
            return <Item name={name} schema={{ ...schema, description }} more={more} />
          })}
        </ul>
      )}
      {requestBody === undefined ? null : (
        <p>
          Request body: <Contents content={requestBody.content} />.
        </p>
      )}
      <Responses operation={operation} />
    </section>
  )
}

function Responses({ operation }: { readonly operation: OperationDocument }): Child {
  const all = Object.entries(operation.responses)
  const list = (isError: boolean): Child => (
    <ul class="answers">
      {all
        .filter(([status]) => Number(status) >= 400 === isError)
        .map(([status, { description, content }]) => (
          <li>
            <strong>{status}</strong>{' '}
            {isError ? null : [content && <Contents content={content} />, ' ']}
            <Text>{description}</Text>
          </li>
        ))}
    </ul>
  )
  return (
    <>
      {list(false)}
      <details>
        <summary>
          Errors<span class="unseen"> of {operation.operationId}</span>
        </summary>
        {list(true)}
      </details>
    </>
  )
}

function Contents({ content }: { readonly content: ContentDocument }): Child {
  return (
    <>
      {Object.entries(content).map(([type, { schema }], at) => (
        <>
          {at === 0 ? '' : ' or '}
          {'$ref' in schema ? <Type schema={schema} /> : <code>{type}</code>}
        </>
      ))}
    </>
  )
}

function Item({ name, schema, more }: Field): Child {
  return (
    <li>
      <code>{name}</code>{' '}
      <span class="type">
        <Type schema={schema} />
        {more}
      </span>{' '}
      <Text>{schema['description']}</Text>
    </li>
  )
}

function Type({ schema }: { readonly schema: JsonSchema }): Child {
  return (
    <>
      {describeType(schema).map((part) =>
        typeof part === 'string' ? part : <a href={`#${bodyId(part.body)}`}>{part.body}</a>,
      )}
    </>
  )
}

/** Renders text in backticks as code. */
function Text({ children }: { readonly children?: unknown }): Child {
  if (typeof children !== 'string') return null
  const parts = children.split('`')
  return <>{parts.map((part, at) => (at % 2 === 0 ? part : <code>{part}</code>))}</>
}

function groupId(name: string): string {
  return name.toLowerCase().replaceAll(' ', '-')
}

function bodyId(name: string): string {
  return `body-${name}`
}

/** Text, or the name of a schema that the page describes elsewhere. */
type TypePart = string | { readonly body: string }

/** A field of a body, or a parameter. */
interface Field {
  /** The field's path, such as `versions[].id`. */
  readonly name: string
  /** A suffix for the type, such as ", optional". */
  readonly more: string
  readonly schema: JsonSchema
}

/** Lists all fields, including those of nested anonymous objects. */
function listFields(schema: JsonSchema, prefix = ''): readonly Field[] {
  const { properties = {}, required = [] } = schema
  return Object.entries(properties as Record<string, JsonSchema>).flatMap(([key, field]) => {
    const name = prefix + key
    const more = (required as readonly string[]).includes(key) ? '' : ', optional'
    const { items } = field
    const inner = hasFields(field)
      ? listFields(field, `${name}.`)
      : hasFields(items)
        ? listFields(items, `${name}[].`)
        : []
    return [{ name, more, schema: field }, ...inner]
  })
}

function hasFields(schema: unknown): schema is JsonSchema {
  return typeof schema === 'object' && schema !== null && 'properties' in schema
}

function describeType(schema: JsonSchema): readonly TypePart[] {
  const { $ref, anyOf, enum: values, type, items, format } = schema
  if (typeof $ref === 'string') return [{ body: $ref.split('/').at(-1) ?? '' }]
  if (Array.isArray(anyOf))
    return joinAlternatives((anyOf as readonly JsonSchema[]).map(describeType))
  if (Array.isArray(values)) return [values.join(' | ')]
  if (Array.isArray(type))
    return joinAlternatives(type.map((each) => describeType({ ...schema, type: each })))
  if (type === 'array') return ['array of ', ...describeType((items ?? {}) as JsonSchema)]
  if (format === 'date-time' && type === 'string') return ['date-time']
  return [typeof type === 'string' ? type : 'anything', ...describeConstraints(schema)]
}

function describeConstraints({ maxLength, default: defaultValue }: JsonSchema): readonly string[] {
  return [
    ...(typeof maxLength === 'number' ? [` of at most ${maxLength} characters`] : []),
    ...(defaultValue === undefined ? [] : [`, default ${JSON.stringify(defaultValue)}`]),
  ]
}

function joinAlternatives(all: readonly (readonly TypePart[])[]): readonly TypePart[] {
  return all.flatMap((parts, at) => (at === 0 ? parts : [' or ', ...parts]))
}
