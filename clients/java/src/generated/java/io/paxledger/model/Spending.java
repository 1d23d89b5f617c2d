// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
 * calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
 * limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
 * place of the object removes all three.
 * @param payment The limit on the sum of the account's transfers in one transaction. May be null.
 * @param day May be null.
 * @param month May be null.
 */
public record Spending(
    @JsonProperty("payment") BigInteger payment,
    @JsonProperty("day") BigInteger day,
    @JsonProperty("month") BigInteger month) {
}
