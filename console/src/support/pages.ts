import type { Page } from "../frame/page";
import Payment from "./payment";
import Search from "./search";

// Search and payment come with the frame: they are what somebody waits for with a customer on the line.
export const pages: Page[] = [
  { name: "overview", title: "Overview", needs: ["transfers:read", "accounts:read"], load: () => import("../overview/overview") },
  { name: "transactions", title: "Transactions", needs: ["transfers:read", "accounts:read"], load: () => import("../transactions/list") },
  { name: "transaction", title: "Transaction", needs: ["transfers:read"], under: "transactions", load: () => import("../transactions/transaction") },
  { name: "search", title: "Search", needs: ["transfers:read", "accounts:read"], load: { default: Search } },
  { name: "payment", title: "Payment", needs: ["transfers:read"], under: "search", load: { default: Payment } },
  { name: "accounts", title: "Accounts", needs: ["accounts:read"], load: () => import("./accounts") },
  { name: "account", title: "Account", needs: ["accounts:read"], under: "accounts", load: () => import("./account") },
  { name: "waiting", title: "Approvals", needs: ["approvals:write"], load: () => import("./waiting") },
];
