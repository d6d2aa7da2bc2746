/** Where the bundled live/worker.ts is served. The build defines it. */
declare const WORKER_URL: string;

declare module "*.css";

declare module "*.svg" {
  const url: string;
  export default url;
}
