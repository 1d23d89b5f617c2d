#!/usr/bin/env python3
"""A list with `related=true` is either exact or rejected when its orders have more than `related_max` captures and refunds."""
import unittest

from business import Business

ORDERS = [f"order-{number}" for number in range(100)]
CAPTURES = 101  # of each order, so that all orders together pass the limit of 10,000


class RelatedLimit(Business):
    def batch(self, collection, items):
        results = self.ask(200, "POST", f"/{collection}/batch", {collection: items})["data"]
        self.assertEqual([result for result in results if result["status"] not in ("posted", "pending")], [])

    def test_a_page_over_the_limit_is_rejected_and_smaller_pages_are_exact(self):
        self.begin(placement="together")
        hold = {"debit_account": "alice", "credit_account": "shop", "amount": "200", "pending": True}
        self.batch("transfers", [{"id": order, **hold} for order in ORDERS])
        for number in range(CAPTURES):
            code = "found" if number in (0, 2) else "other"
            self.batch("holds", [{"id": f"{order}-{number}", "capture": order, "amount": "1", "final": False, "code": code} for order in ORDERS])
        # Each refund covers both captures that the search finds. They are on different pages.
        refunds = [self.ask(201, "POST", f"/transactions/{order}/refund", {"id": f"{order}-refund", "amount": "3"})["id"] for order in ORDERS]
        rejected = self.ask(400, "GET", "/transactions?code=found&related=true&limit=100")
        self.assertIn("use a smaller limit", rejected["detail"])
        self.assertCountEqual(self.related_ids("code=found", 50), [*refunds, *(f"{order}-{number}" for order in ORDERS for number in (0, 2))])


if __name__ == "__main__":
    unittest.main()
