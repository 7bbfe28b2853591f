/**
 * Finds the type of a public endpoint's JSON response in the generated types, from the path that a page requests. Types
 * only: no code is shipped.
 */
import type { paths } from './types.ts';

/** The public endpoints, keyed by their route after `/api/v1/public/`. */
type PublicRoutes = { [Key in keyof paths as Key extends `/api/v1/public/${infer Route}` ? Route : never]: paths[Key] };

/**
 * Turns `polls/{poll}/result` into `['polls', string, 'result']`. Comparing segments keeps a parameter from matching a
 * `/`.
 */
type Segments<Path> = Path extends `${infer First}/${infer Rest}`
  ? [...Segments<First>, ...Segments<Rest>]
  : [Path extends `{${string}}` ? string : Path];

type WithoutQuery<Path> = Path extends `${infer Start}?${string}` ? Start : Path;

type Endpoint<Path> = {
  [Route in keyof PublicRoutes]: Segments<WithoutQuery<Path>> extends Segments<Route> ? PublicRoutes[Route] : never;
}[keyof PublicRoutes];

type JsonBody<Response> = Response extends { content: { 'application/json': infer Body } } ? Body : undefined;

type SuccessBody<Operation> = Operation extends { responses: infer Responses }
  ? JsonBody<Responses[keyof Responses & (200 | 201 | 202 | 204)]>
  : unknown;

/**
 * The body of a successful response. It is `unknown` if the API has no such path or method, so code that reads
 * it does not compile.
 */
export type ResponseBody<Path extends string, Method extends string = 'GET'> = Path extends unknown
  ? [Endpoint<Path>] extends [never]
    ? unknown
    : SuccessBody<Endpoint<Path>[Lowercase<Method> & keyof Endpoint<Path>]>
  : never;
