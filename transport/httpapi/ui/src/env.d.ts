/** The bundled live/worker.ts, relative to the other assets. The build defines it. */
declare const WORKER_URL: string;

/** The kinds of receivers, with the attributes that say where each sends its messages. The build takes them from fsm/model. */
declare const RECEIVER_KINDS: {
  name: string;
  inDialog: boolean;
  destination: { name: keyof import("./api/schema").ReceiverSpec; required: boolean; secret: boolean }[];
}[];

declare module "*.css";

declare module "*.svg" {
  const url: string;
  export default url;
}
