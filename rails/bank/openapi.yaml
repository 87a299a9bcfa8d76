openapi: 3.1.0
info:
  title: Bank API for the Amends "http" rail
  version: "1.0"
  license: {name: Apache 2.0, identifier: Apache-2.0}
  description: |
    Amends calls this API to send payments, query them and read the balance. Daily statements and callbacks are optional.
    The bank can implement it, or you can run a small gateway in front of the bank's own API.
    `deploy/bank` is a working example.

    - A `reference` identifies one payment forever. A repeated request must not pay again: return the payment's current state.
    - Report the outcome in `state`. `failed` is final, and `paid` can change only to `returned`. If the outcome is not known yet,
      return `pending` or an error. Amends will ask again.
    - Keep account numbers and names out of `reason` and `detail`, because Amends stores both for years.
    - An error may have the header `X-Request-Id`, which the ledger logs with its `code` and `detail`.
    - Both sides must ignore unknown fields.
servers:
  - url: https://bank.example/api
    description: HTTPS is required, except on localhost. Redirects are not followed.
security: [{token: []}]
paths:
  /payments:
    post:
      operationId: pay
      summary: Send a payment
      description: Respond within 20 seconds. If the payment takes longer, return the state `pending`.
      parameters:
        - name: Idempotency-Key
          in: header
          required: true
          description: The same as `reference`.
          schema: {$ref: "#/components/schemas/Reference"}
        - name: Amends-Merchant
          in: header
          description: |
            The ID of the merchant who pays, percent-encoded. Use it to debit that merchant's own account.
            Releases before 0.10.0 do not send it. Queries, balances and statements cover all merchants of the rail.
          schema: {type: string}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Order"}}}
      responses:
        "200": {$ref: "#/components/responses/Payment"}
        "201": {$ref: "#/components/responses/Payment"}
        "202": {$ref: "#/components/responses/Payment"}
        "409": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        default: {$ref: "#/components/responses/Problem"}
  /payments/{reference}:
    get:
      operationId: query
      summary: Get a payment's state
      parameters:
        - {name: reference, in: path, required: true, schema: {$ref: "#/components/schemas/Reference"}}
      responses:
        "200": {$ref: "#/components/responses/Payment"}
        "404":
          description: Return the code `payment_not_found` if you have no payment with this reference. Amends then sends it again.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}
  /balances:
    get:
      operationId: balances
      summary: Get the available balances
      responses:
        "200":
          description: One balance for each currency.
          content:
            application/json:
              schema:
                type: object
                required: [balances]
                properties:
                  balances:
                    type: array
                    items:
                      type: object
                      required: [available, currency]
                      properties:
                        available: {$ref: "#/components/schemas/Amount"}
                        currency: {$ref: "#/components/schemas/Currency"}
        default: {$ref: "#/components/responses/Problem"}
  /statements/{date}:
    get:
      operationId: statement
      summary: Get a day's statement
      description: |
        Optional. A table in CSV with a line for each payment that was paid, failed or came back that day, in UTC:
        `reference,outcome,amount,currency,rail_id,code,settled_at`, the outcome `paid`, `failed` or `returned`.
        camt.053, camt.054 and MT940 are read as well. If you offer no statements, always return 404 with the code `no_statement`. After any
        other error, Amends requests that day again every hour.
      parameters:
        - {name: date, in: path, required: true, schema: {type: string, format: date}}
      responses:
        "200": {description: The statement., content: {text/csv: {schema: {type: string}}}}
        "404":
          description: Return the code `no_statement` if there is no statement for that day.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}
webhooks:
  payment.updated:
    post:
      summary: A payment has changed
      description: |
        Send this callback to `POST /v1/rails/{rail}/callbacks` on the Amends server, signed according to
        [Standard Webhooks](https://github.com/standard-webhooks/standard-webhooks/blob/main/spec/standard-webhooks.md) (`v1`).
        Retry until you get a 2xx response. Duplicate and late callbacks are safe.
        Amends stops querying a payment once it is paid, so report a return with this callback or in a statement.
      parameters:
        - {name: webhook-id, in: header, required: true, description: The same for every retry., schema: {type: string}}
        - {name: webhook-timestamp, in: header, required: true, description: "Unix seconds, at most 5 minutes off.", schema: {type: string}}
        - {name: webhook-signature, in: header, required: true, schema: {type: string}}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [type, timestamp, data]
              properties:
                type: {const: payment.updated}
                timestamp: {type: string, format: date-time}
                data: {$ref: "#/components/schemas/Payment"}
      responses:
        "204": {description: The callback was accepted.}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  responses:
    Payment:
      description: The payment's current state.
      content: {application/json: {schema: {$ref: "#/components/schemas/Payment"}}}
    Problem:
      description: |
        A 401, a 403 or the code `insufficient_funds` (422) means that the payment was not accepted. Amends retries it for two days.
        After any other error, Amends treats the outcome as unknown. Return `other_content` (409) if the reference belongs to a different payment.
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  schemas:
    Reference: {type: string, pattern: "^[0-9A-Za-z]{1,32}$", example: P01JMB4ZK6Q0W8H2V5XT3RN7CDE}
    Amount: {type: string, description: A decimal with the currency's number of decimal places., example: "12.30"}
    Currency: {type: string, description: ISO 4217, example: CNY}
    Payee:
      type: object
      required: [kind, account]
      properties:
        kind: {type: string, description: "`bank`, unless the rail is configured for other kinds of account.", example: bank}
        account: {type: string, description: "Without spaces or hyphens.", example: "6222021234567890123"}
        name: {type: string, description: "The account holder's name, if known.", example: 李四}
    Order:
      type: object
      required: [reference, amount, currency, payee]
      properties:
        reference: {$ref: "#/components/schemas/Reference"}
        amount: {$ref: "#/components/schemas/Amount"}
        currency: {$ref: "#/components/schemas/Currency"}
        payee: {$ref: "#/components/schemas/Payee"}
        note: {type: string, maxLength: 32, description: A note to show to the payee.}
    Payment:
      type: object
      required: [reference, amount, currency, state]
      properties:
        reference: {$ref: "#/components/schemas/Reference"}
        amount: {$ref: "#/components/schemas/Amount"}
        currency: {$ref: "#/components/schemas/Currency"}
        state:
          type: string
          enum: [pending, paid, failed, returned]
          description: "`paid`: the money went out. `failed`: it did not and never will. `returned`: it went out and came back."
        id: {type: string, maxLength: 64, description: "The bank's own number; required with `paid`."}
        code: {type: string, pattern: "^[0-9A-Za-z_.-]{1,64}$", description: "Why it failed or came back; required with `failed`.", example: account_closed}
        reason: {type: string, description: A human-readable explanation of the code.}
        cause:
          type: string
          enum: [payee, payee_limit, amount, funds, settings, limit, unconfirmed, stopped]
          description: Why it failed or came back, which tells staff who can fix it. Without it, only usual codes such as `account_closed` have a cause.
        confirm_url: {type: string, description: "With `pending`: where the payee has to confirm, if they have to."}
        payee:
          $ref: "#/components/schemas/Payee"
          description: |
            The payee from the request. Amends reports a difference to its staff. Spacing and letter case do not matter,
            and a value that is masked with `*` is skipped. Leave out what you shorten or transliterate.
        note: {type: string, description: "The note from the request; compared like `payee`."}
    Problem:
      type: object
      required: [code]
      properties:
        code: {type: string}
        detail: {type: string}
