import io.paxledger.Client;
import io.paxledger.Ledger;
import io.paxledger.model.AnnotationsChange;
import io.paxledger.model.Customer;
import io.paxledger.model.ListAccountTotalsQuery;
import io.paxledger.model.ListPostingsQuery;
import io.paxledger.model.NewLeg;
import io.paxledger.model.NewTransaction;
import io.paxledger.model.NewTransfer;
import io.paxledger.model.ReserveParams;
import io.paxledger.model.Share;
import io.paxledger.model.Source;
import io.paxledger.model.Transaction;
import io.paxledger.model.TransactionCapture;
import io.paxledger.model.TransactionRefund;
import io.paxledger.model.Transfer;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs docs/guides/marketplace.md from step 2, and prints what that tutorial checks. Run step 1 in a shell first. */
public final class Marketplace {
  private static final String VIA = "clearing:rides";
  private static final String CARD = "processor:cards";
  private static final String DRIVER = "driver:omar:payable";

  public static void main(String[] arguments) {
    try (Client client = Client.fromEnv()) {
      Ledger market = client.ledger("market");

      // 2. Top up a wallet.
      System.out.println(market.postTransaction(new NewTransaction().id("top-up-1").transfers(List.of(
          leg(CARD, "rider:ann:cash").amount(1000),
          leg("expense:promotions", "rider:ann:promo").amount(200),
          leg("expense:card-fees", CARD).amount(59)))).status());

      // 3. Hold and capture a ride.
      takeRide(market);

      // 4. Refund, and keep a fee.
      List<String> fare = List.of("fare");
      Transaction refund = market.refundTransaction("ride-1", new TransactionRefund().id("refund-1").amount(605).only(fare).keep(List.of("booking")));
      printOwed(market);

      // 5. Pay the driver.
      settle(market, "payout-1", refund.committedAt());
      settle(market, "payout-2", market.voidTransaction("payout-1").committedAt());
      market.captureTransaction("payout-2");
      settle(market, "payout-3", market.refundTransaction("payout-2", new TransactionRefund().id("returned-2")).committedAt());
      market.captureTransaction("payout-3");
      print(market.streamPostings(DRIVER, new ListPostingsQuery().settlement("payout-1")).map(line -> line.amount().toString()));

      // 6. Charge back after the payout.
      market.refundTransaction("ride-1", new TransactionRefund().id("refund-2").amount(330).only(fare).paidBy(Map.of("driver", "expense:goodwill")));
      printOwed(market);
      market.refundTransaction("ride-1",
          new TransactionRefund().id("chargeback-1").code("chargeback").only(List.of("tip")).force(true));
      printOwed(market);
      AnnotationsChange dispute = new AnnotationsChange().annotations(Map.of("dispute", "dp_114"));
      System.out.println(market.changeAnnotations("ride-1", dispute).annotations().get("dispute"));

      // 7. Close the year.
      LocalDate newYear = LocalDate.ofInstant(refund.committedAt(), ZoneOffset.UTC).withDayOfYear(1);
      print(market.streamAccountTotals(DRIVER, new ListAccountTotalsQuery().fromDate(newYear)).map(row -> row.code() + "=" + row.net()));
      closeYear(market);
    }
  }

  private static void takeRide(Ledger market) {
    List<Source> sources =
        List.of(new Source().account("rider:ann:promo"), new Source().account("rider:ann:cash"), new Source().account(CARD).unlimited(true));
    market.postTransaction(new NewTransaction().id("ride-1").pending(true).customer(new Customer().pays(List.of("fare", "tip"))).transfers(List.of(
        new NewLeg().name("fare").sources(sources).creditAccount(VIA).amount(2200),
        leg(VIA, "tax:vat").name("tax").share(new Share().of("fare").rate("10/110")),
        leg(VIA, "revenue:booking").name("booking").share(new Share().of("fare").fixed(250)),
        leg(VIA, "revenue:commission").name("commission").share(new Share().of("fare").less(List.of("tax", "booking")).rate("20/100")),
        leg(VIA, DRIVER).name("driver").code("ride").share(new Share().of("fare").rest(true)),
        leg(CARD, DRIVER).name("tip").code("tip").amount(0))));
    Transaction ride = market.captureTransaction("ride-1", new TransactionCapture().id("ride-1:done")
        .transfers(Map.of("fare", BigInteger.valueOf(3300), "tip", BigInteger.valueOf(400))).overCapture(true));
    print(ride.transfers().stream().map(leg -> leg.name() + "=" + leg.amount()));
  }

  private static void settle(Ledger market, String id, Instant until) {
    Transfer payout = market.postTransfer(new NewTransfer().id(id).code("payout").debitAccount(DRIVER).creditAccount("bank:operating")
        .amount(1_000_000).amountMode("settle").until(until).reserve(new ReserveParams().rate("10/100").days(30)).pending(true));
    System.out.println(payout.amount() + " " + payout.settlement().broughtForward() + " " + payout.settlement().reserved());
  }

  private static void closeYear(Ledger market) {
    List<NewLeg> legs = new ArrayList<>();
    market.streamTrialBalanceAccounts().forEach(row -> {
      if (row.account().startsWith("revenue:")) {
        legs.add(leg(row.account(), "equity:retained").amount(row.balance()));
      } else if (row.account().startsWith("expense:")) {
        legs.add(leg("equity:retained", row.account()).amount(row.balance()));
      }
    });
    market.postTransaction(new NewTransaction().id("closing-1").code("closing").transfers(legs));
    System.out.println(market.readIncomeStatement().data().get(0).netIncome());
  }

  private static NewLeg leg(String debit, String credit) {
    return new NewLeg().debitAccount(debit).creditAccount(credit);
  }

  private static void printOwed(Ledger market) {
    System.out.println(market.readAccount(DRIVER).balances().balance());
  }

  private static void print(Stream<String> words) {
    System.out.println(words.collect(Collectors.joining(" ")));
  }
}
