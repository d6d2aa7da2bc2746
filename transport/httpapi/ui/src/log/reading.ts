// Decides which part of a log to read next.

import { useEffect, useRef, useState } from "preact/hooks";
import { asApiError } from "../api/client";
import { retryAfter } from "../api/query";
import type { LinePosition } from "./position";
import type { LogReader } from "./reader";

/** Milliseconds between reads of a log that grows. */
const pollEvery = 400;

interface Reading {
  /** Counts the reads that have ended. */
  reads: number;
  loaded: boolean;
  /** The end was read after the attempt had ended. */
  complete: boolean;
  error?: string;
}

export interface Wish {
  running: boolean;
  following: boolean;
  nearTop: boolean;
  nearBottom: boolean;
  /** A leap that the person has asked for. */
  leap?: "start" | "end" | LinePosition;
}

type Step = "start" | "end" | "older" | "newer" | LinePosition;

function nextStep({ buffer }: LogReader, { loaded, complete }: Reading, wish: Wish): Step | undefined {
  const { behind } = buffer.extent;
  if (wish.leap ?? !loaded) return wish.leap ?? "end";
  if (wish.nearTop && buffer.endsFirst.above) return "older";
  return (wish.following || wish.nearBottom) && (behind > 0 || !complete) ? "newer" : undefined;
}

/** Reads what the wish calls for, one step after the other. */
export function useReading(reader: LogReader, wish: Wish, onLeapt: () => void): Reading {
  const [reading, setReading] = useState<Reading>({ reads: 0, loaded: false, complete: false });
  const busy = useRef(false);
  const step = nextStep(reader, reading, wish);
  const { running, following } = wish;
  useEffect(() => {
    if (!step || busy.current) return;
    const read = async () => {
      busy.current = true;
      let result: Partial<Reading> = { loaded: true, error: undefined, ...(step !== "older" && { complete: !running }) };
      try {
        if (typeof step === "object") await reader.toLine(step);
        else if (step === "newer") await reader.newer(following);
        else await reader[({ start: "toStart", end: "toEnd", older: "older" } as const)[step]]();
        if (step !== "older" && step !== "newer") onLeapt();
      } catch (error) {
        result = { error: asApiError(error).message };
      }
      busy.current = false;
      setReading((old) => ({ ...old, ...result, reads: old.reads + 1 }));
    };
    const polls = step === "newer" && running && (following || reader.buffer.extent.behind === 0);
    const timer = setTimeout(() => void read(), reading.error ? retryAfter : polls ? pollEvery : 0);
    return () => clearTimeout(timer);
  }, [reader, step, running, following, reading, onLeapt]);
  return reading;
}
