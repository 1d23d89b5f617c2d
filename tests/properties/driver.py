"""Sends an order's requests, acts as the checker, observes each effect, and calls the checks."""
import check_amounts
import check_approvals
import check_outcomes
import check_sources
import money
from deployment import Response
from order import View


class Driver:
    def __init__(self, tenant, order):
        self.tenant, self.order, self.client = tenant, order, tenant.client
        self.ledgers = [tenant.shop]

    def open_accounts(self):
        tenant, order = self.tenant, self.order
        foreign = order.accounts & {order.account("partner")}
        tenant.open(tenant.shop, order.accounts - foreign | {order.account("world")})
        tenant.open(tenant.partner, foreign)
        self.ledgers += [tenant.partner] if foreign else []
        self._look()

    def run(self, step, meanwhile=None):
        """`meanwhile` is called if the request waits for approval, after the checker has read it."""
        tenant, order = self.tenant, self.order
        step.before = order.view
        dry_run = self._send(step, "?dry_run=true") if step.guarded or step.key == "write-only" else None
        if step.guarded:
            check_approvals.none_started(tenant, self.ledgers)
        step.response = self._send(step)
        if dry_run:
            check_approvals.dry_run(tenant, step, dry_run)
        is_fresh = self._decide(step, meanwhile) if step.response.code == "approval_needed" else True
        self._record(step)
        check_outcomes.check(tenant, order, step)
        check_approvals.check(tenant, order, step, is_fresh)
        check_amounts.check(tenant, order, step)
        check_sources.check(tenant, order, step)
        return step

    def retry_all(self):
        for step in self.order.steps:
            if "id" in step.body and (step.response.ok or step.response.body.get("recorded")):
                check_outcomes.retry(self.tenant, step, self._send(step))
        self._expect_no_change("a retry gets its first outcome")

    def _send(self, step, query=""):
        response = self.client.send("POST", self.tenant.path + step.path + query, step.body, step.key)
        check_sources.secrecy(self.tenant, self.order, step, response)
        return response

    def _read(self, transaction_id):
        return self.client.get(f"{self.tenant.path}/transactions/{transaction_id}")

    def _look(self):
        order, balances = self.order, {}
        for ledger in self.ledgers:
            balances |= self.tenant.balances(ledger, order.account(""))
        order.view = View(balances, [], {})
        if order.booked("create"):
            # The totals need the ledger's index, which a node builds in the background.
            shown = self.client.wait(lambda: "related" in (found := self._read(order.id)) and found, f"{order.id} has `related`")
            order.view = View(balances, shown["transfers"], shown["totals"][0])
        return order.view

    def _expect_no_change(self, name):
        before, after = self.order.view, self._look()
        self.tenant.expect(before == after, name, f"{before.balances} {before.totals} became {after.balances} {after.totals}")

    def _record(self, step):
        tenant, order = self.tenant, self.order
        if step.response.ok and step.response.body["transaction_id"] not in tenant.booked:
            step.transaction = self._read(step.response.body["transaction_id"])
            tenant.has_types |= "type" in step.transaction
            tenant.booked[step.transaction["id"]] = check_outcomes.type_of(step), step.posted
            if step.kind == "refund" and "pending" in step.body:
                order.pending_refunds[step] = step.flow
            elif step.kind in ("confirm", "abandon"):
                order.pending_refunds[step.target] = money.flow_of(self._read(step.target.transaction["id"])["transfers"], "remaining_amount")
        order.steps.append(step)
        step.after = self._look()

    def _review(self, approval_id):
        """An approval can belong to either ledger."""
        for ledger in self.ledgers:
            response = self.client.send("GET", f"/v1/ledgers/{ledger}/approvals/{approval_id}", key="checker")
            if response.ok:
                self.tenant.approvals[approval_id] = response.body
                return response.body
        raise RuntimeError(f"the checker cannot read the approval {approval_id}")

    def _answer(self, approval, verb):
        body = {"digest": approval["digest"]} if verb == "approve" else {}
        decided = self.client.must("POST", f"/v1/ledgers/{approval['ledger']}/approvals/{approval['id']}/{verb}", body, "checker")
        self.tenant.approvals[approval["id"]] = decided
        self.tenant.reach(f"approval {decided['status']}")
        return decided

    def _decide(self, step, meanwhile):
        """Gives the step its final response. Returns whether nothing was booked since the checker read the approval."""
        tenant = self.tenant
        step.approval = self._review(step.response.body["approval"]["id"])
        check_approvals.is_needed(tenant, self.order, step)
        self._expect_no_change("a rejected request changes nothing")
        booked = len(tenant.booked)
        if meanwhile:
            meanwhile()
        is_fresh = booked == len(tenant.booked)
        step.before = self.order.view
        decided = self._answer(step.approval, "decline" if tenant.chance(0.07) else "approve")
        while decided.get("replaced_by"):
            self._expect_no_change("no more moves than the checker saw")
            successor = self._review(decided["replaced_by"])
            check_approvals.replacement(tenant, decided, successor, is_fresh)
            if is_fresh:
                break
            step.approval, is_fresh = successor, True
            decided = self._answer(successor, "approve")
        if decided["status"] == "done":
            step.response = self._send(step)
            if not step.response.ok:
                raise RuntimeError(f"the approval is done, but the maker gets {step.response.body}")
        elif "outcome" in decided:
            step.response = Response(decided["outcome"]["status"], decided["outcome"])
        return is_fresh
