/** The bundled live/worker.ts, relative to the other assets. The build defines it. */
declare const WORKER_URL: string;

declare module "*.css";

declare module "*.svg" {
  const url: string;
  export default url;
}
