// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Part of a request. */
public final class Decision extends RequestObject {
  /**
   * <code>match</code> requires equal sums. <code>explain</code> requires <code>why</code>. <code>reject</code> discards a
   * proposed match. <code>reopen</code> undoes any match or explanation. <code>withdraw</code> takes the whole file out of the
   * register. One of: match, explain, reject, reopen, withdraw. Required.
   */
  public Decision action(String value) {
    set("action", value);
    return this;
  }

  /** Statement lines, identified by <code>name</code>, or by <code>line</code> if they have no name. */
  public Decision there(List<String> value) {
    set("there", value);
    return this;
  }

  /** Transfer ids. */
  public Decision here(List<String> value) {
    set("here", value);
    return this;
  }

  public Decision why(String value) {
    set("why", value);
    return this;
  }

  /** With <code>withdraw</code>, transfers are no longer due on the days that only this file had. */
  public Decision release(boolean value) {
    set("release", value);
    return this;
  }
}
