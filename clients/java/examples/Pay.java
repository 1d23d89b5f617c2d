import io.paxledger.Client;
import io.paxledger.DeclinedException;
import io.paxledger.Ledger;
import io.paxledger.NotDoneException;
import io.paxledger.OutcomeUnknownException;
import io.paxledger.RejectedException;
import io.paxledger.model.NewTransfer;
import io.paxledger.model.Transfer;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Posts a payment for each line "DEBIT CREDIT AMOUNT [ID]" of its input, and prints its id and its outcome.
 * Usage: PAXLEDGER_ENDPOINTS=URL,... PAXLEDGER_CA=FILE PAXLEDGER_API_KEY=KEY [PAXLEDGER_LEDGER=main] java Pay [SECONDS FOR EACH]
 */
public final class Pay {
  public static void main(String[] arguments) {
    Duration timeout = Duration.ofSeconds(arguments.length > 0 ? Long.parseLong(arguments[0]) : 30);
    try (Client client = Client.builder().fromEnv().timeout(timeout).build()) {
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
          .forEach(line -> pay(client.ledger(), line.strip().split("\\s+")));
    }
  }

  private static void pay(Ledger ledger, String[] fields) {
    NewTransfer payment = new NewTransfer().debitAccount(fields[0]).creditAccount(fields[1]).amount(new BigInteger(fields[2]));
    try {
      Transfer transfer = ledger.postTransfer(fields.length > 3 ? payment.id(fields[3]) : payment);
      System.out.println(transfer.id() + " " + transfer.status());
    } catch (DeclinedException e) {
      System.out.println(e.id() + " refused " + e.code());
      System.err.println("declined: " + e.getMessage());
    } catch (RejectedException e) {
      System.out.println(e.id() + " refused " + e.code());
      System.err.println("rejected: " + e.getMessage());
    } catch (OutcomeUnknownException e) {
      System.out.println(e.id() + " unknown"); // give the line again, with this id
      System.err.println(e.getMessage());
    } catch (NotDoneException e) {
      System.out.println(e.id() + " not_done");
      System.err.println(e.getMessage());
    }
  }
}
