package io.paxledger;

import io.paxledger.model.Problem;

/** Any error response but a decline, such as an invalid field, a missing permission or a missing account. */
public final class RejectedException extends ApiException {
  private static final long serialVersionUID = 1;

  RejectedException(Reply reply, Problem problem, String id) {
    super(reply, problem, id);
  }
}
