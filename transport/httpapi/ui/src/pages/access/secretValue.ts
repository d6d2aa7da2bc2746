/** The value to store for an entered secret. Like "rota secret put", it drops a byte order mark and one final line break. */
export const secretValue = (entered: string) => entered.replace(/^\uFEFF/, "").replace(/\r?\n?$/, "");
