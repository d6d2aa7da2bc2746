// An OpenID Connect provider for the tests: node provider.mjs CONFIG. It prints its issuer when it listens.
// CONFIG is JSON: { redirect, secret, groups: { login: [group] } }. Every password is accepted.

import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import Provider from "../../../transport/httpapi/ui/node_modules/oidc-provider/lib/index.js";

const { redirect, secret, groups } = JSON.parse(process.argv[2]);
const server = createServer();
await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
const issuer = `http://127.0.0.1:${server.address().port}`;

const provider = new Provider(issuer, {
  clients: [{ client_id: "rota", client_secret: secret, redirect_uris: [redirect] }],
  pkce: { required: () => true },
  claims: { email: ["email", "email_verified"], profile: ["groups"] },
  features: { devInteractions: { enabled: false } }, // their pages load fonts from the Internet
  findAccount: (_, id) => ({
    accountId: id,
    claims: () => ({ sub: id, email: `${id}@example.com`, email_verified: true, groups: groups[id] ?? [] }),
  }),
});

async function interact(request, response) {
  const { params } = await provider.interactionDetails(request, response);
  if (request.method === "GET") {
    response.setHeader("Content-Type", "text/html");
    response.end(`<!doctype html><title>provider</title><form method="post"><input name="login"><button>Log in</button></form>`);
    return;
  }
  const accountId = new URLSearchParams(await text(request)).get("login");
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  await provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
}

const serve = provider.callback();
server.on("request", (request, response) => (request.url.startsWith("/interaction/") ? interact : serve)(request, response));
console.log(`issuer ${issuer}`);
