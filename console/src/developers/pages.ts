import type { Page } from "../frame/page";

export const pages: Page[] = [
  { name: "keys", title: "API keys", needs: ["access:write"], cluster: true, load: () => import("./keys") },
  { name: "webhooks", title: "Webhooks", needs: ["webhooks:write"], load: () => import("./webhooks") },
  { name: "webhook", title: "Webhook", needs: ["webhooks:write"], under: "webhooks", load: () => import("./webhook") },
  { name: "events", title: "Events", needs: ["events:read"], load: () => import("./events") },
];
