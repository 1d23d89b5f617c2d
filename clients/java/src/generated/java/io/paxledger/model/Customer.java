// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/**
 * Declares which legs the customer pays and receives, by name. Every <code>amount</code> and total of the order is then exactly
 * the customer's net, and a refund applies the share rules. A leg with an <code>amount</code> is an item, and must be in
 * <code>pays</code>. Every other leg must be a share.
 */
public final class Customer extends RequestObject {
  /** The items, and the shares that the customer pays on top. Required. */
  public Customer pays(List<String> value) {
    set("pays", value);
    return this;
  }

  /** Shares that go to the customer, such as a coupon. */
  public Customer receives(List<String> value) {
    set("receives", value);
    return this;
  }
}
