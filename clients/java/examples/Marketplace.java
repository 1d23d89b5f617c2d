import io.paxledger.Client;
import io.paxledger.Ledger;
import io.paxledger.model.CreateLedgerRequest;
import io.paxledger.model.NewAccount;
import io.paxledger.model.NewLeg;
import io.paxledger.model.NewTransaction;
import io.paxledger.model.NewTransfer;
import io.paxledger.model.OpenedItem;
import io.paxledger.model.Transaction;
import io.paxledger.model.TransactionCapture;
import io.paxledger.model.TransactionRefund;
import io.paxledger.model.TransactionTotals;
import io.paxledger.model.Transfer;
import java.util.List;

/** Runs the steps of docs/guides/marketplace.md, and prints what that tutorial checks. */
public final class Marketplace {
  public static void main(String[] arguments) {
    try (Client client = Client.fromEnv()) {
      // 1. Create the accounts.
      client.createLedger(new CreateLedgerRequest().id("market"));
      Ledger market = client.ledger("market");
      for (OpenedItem result : market.openAccounts(List.of(
          account("bank").normalSide("debit"),
          account("processor").normalSide("debit"),
          account("seller:7").limit("debits_must_not_exceed_credits"),
          account("payouts").limit("debits_must_not_exceed_credits"),
          account("commission"),
          account("card-fees").normalSide("debit")))) {
        if (!List.of("opened", "exists").contains(result.status())) {
          throw new IllegalStateException(result.toString());
        }
      }

      // 2. Authorise and capture an order.
      Transaction order = market.postTransaction(
          new NewTransaction().id("order-1").reference("cart-1").pending(true).timeoutSeconds(604_800).transfers(sale(10_000)));
      System.out.println(order.status());
      market.captureTransaction("order-1", new TransactionCapture().id("shipment-1"));
      printBalances(market);

      // 3. Refund part of the order.
      market.refundTransaction("order-1", new TransactionRefund().id("refund-1").code("refund").amount(4000));
      printBalances(market);
      TransactionTotals totals = market.readTransaction("order-1").totals().get(0);
      System.out.println(totals.captured() + " " + totals.refunded() + " " + totals.refundable());

      // 4. Record the processor's settlement.
      market.postTransaction(new NewTransaction().id("settlement-1")
          .transfers(List.of(leg("bank", "processor", 5700, "settlement"), leg("card-fees", "processor", 300, "card-fee"))));

      // 5. Pay the seller.
      Transfer payout = market.postTransfer(
          new NewTransfer().id("payout-1").debitAccount("seller:7").creditAccount("payouts").amount(1_000_000).amountMode("up_to").code("payout"));
      System.out.println(payout.status() + " " + payout.amount());
      market.postTransfer(new NewTransfer().id("payout-1:paid").debitAccount("payouts").creditAccount("bank").amount(payout.amount()).code("payout"));
      printBalances(market);

      // 6. Charge back after the payout.
      market.refundTransaction("order-1", new TransactionRefund().id("chargeback-1").code("chargeback").amount(2000).force(true));
      System.out.println(market.readAccount("seller:7").balances().balance());
      market.postTransaction(new NewTransaction().id("order-2").transfers(sale(5000)));

      // 7. Check the totals.
      printBalances(market);
    }
  }

  private static NewAccount account(String id) {
    return new NewAccount().id(id).asset("USD/2");
  }

  private static NewLeg leg(String debit, String credit, long cents, String code) {
    return new NewLeg().debitAccount(debit).creditAccount(credit).amount(cents).code(code);
  }

  /** Returns the legs of an order with a commission of 10%. */
  private static List<NewLeg> sale(long total) {
    return List.of(leg("processor", "seller:7", total, "sale"), leg("seller:7", "commission", total / 10, "commission"));
  }

  private static void printBalances(Ledger market) {
    market.streamTrialBalanceAccounts().filter(row -> row.balance().signum() != 0)
        .forEach(row -> System.out.println(row.account() + " " + row.normalSide() + " " + row.balance()));
  }
}
