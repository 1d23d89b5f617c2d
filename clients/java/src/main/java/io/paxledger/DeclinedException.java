package io.paxledger;

import io.paxledger.model.Problem;

/** A rule of the ledger does not allow the request (422), for example because of insufficient funds. A new payment needs a new id. */
public final class DeclinedException extends ApiException {
  private static final long serialVersionUID = 1;

  DeclinedException(Reply reply, Problem problem, String id) {
    super(reply, problem, id);
  }
}
