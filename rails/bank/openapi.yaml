openapi: 3.1.0
info:
  title: What a bank offers to the rail "http"
  version: "1.0"
  license: {name: Apache 2.0, identifier: Apache-2.0}
  description: |
    Three operations and one message, and a statement if you have one. Offer them yourself, or put a small service before your bank's own API;
    `deploy/bank` is an example that runs.

    - A payment is known by its `reference` for ever. The same order again pays nothing more and gets the payment as it is now.
    - Only a `state` says what became of money. `paid` and `failed` are final. Whoever does not know yet says `pending`,
      or answers with an error: the same order comes again later.
    - Neither `reason` nor `detail` names an account or a person: both are kept for years.
    - An error may have the header `X-Request-Id`, which the ledger logs with its `code` and `detail`.
    - Members that a reader does not know are ignored.
servers:
  - url: https://bank.example/api
    description: https; plain http is called on the same machine alone. Redirects are not followed.
security: [{token: []}]
paths:
  /payments:
    post:
      operationId: pay
      summary: Pay, once
      description: An answer within 20 seconds. What takes longer is `pending`.
      parameters:
        - name: Idempotency-Key
          in: header
          required: true
          description: The same as `reference`.
          schema: {$ref: "#/components/schemas/Reference"}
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
      summary: What became of a payment
      parameters:
        - {name: reference, in: path, required: true, schema: {$ref: "#/components/schemas/Reference"}}
      responses:
        "200": {$ref: "#/components/responses/Payment"}
        "404":
          description: With the code `payment_not_found` there is no such payment at this moment, and the order is sent again.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}
  /balances:
    get:
      operationId: balances
      summary: What can be paid out
      responses:
        "200":
          description: One for each currency.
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
      summary: What became of the payments of a day
      description: |
        Optional. A table in CSV with a line for each payment that was paid, failed or came back that day, in UTC:
        `reference,outcome,amount,currency,rail_id,code,settled_at`, the outcome `paid`, `failed` or `returned`.
        camt.053, camt.054 and MT940 are read as well. Who has no statements answers 404 with the code `no_statement` for each day: after any
        other error the day is asked for again every hour.
      parameters:
        - {name: date, in: path, required: true, schema: {type: string, format: date}}
      responses:
        "200": {description: The statement., content: {text/csv: {schema: {type: string}}}}
        "404":
          description: With the code `no_statement`, nothing happened that day.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}
webhooks:
  payment.updated:
    post:
      summary: A payment has changed
      description: |
        Sent to `POST /v1/rails/{rail}/callbacks` of the ledger and signed as
        [Standard Webhooks](https://github.com/standard-webhooks/standard-webhooks/blob/main/spec/standard-webhooks.md) say (`v1`).
        It may come twice, late or never. Any answer but 2xx asks for it again. `returned` is told by it alone.
      parameters:
        - {name: webhook-id, in: header, required: true, description: The same for every repeat., schema: {type: string}}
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
        "204": {description: It was heard.}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  responses:
    Payment:
      description: The payment as it is now.
      content: {application/json: {schema: {$ref: "#/components/schemas/Payment"}}}
    Problem:
      description: |
        A 401, a 403 or the code `insufficient_funds` (422) says that this order was not taken; it comes again for two days.
        After any other problem nothing is known of the payment. `other_content` (409) says that the reference has another payment.
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  schemas:
    Reference: {type: string, pattern: "^[0-9A-Za-z]{1,32}$", example: P01JMB4ZK6Q0W8H2V5XT3RN7CDE}
    Amount: {type: string, description: With the digits that the currency has., example: "12.30"}
    Currency: {type: string, description: ISO 4217, example: CNY}
    Payee:
      type: object
      required: [kind, account]
      properties:
        kind: {type: string, description: "`bank`, unless the connection says more.", example: bank}
        account: {type: string, description: "Without blanks and hyphens.", example: "6222021234567890123"}
        name: {type: string, description: "The holder's, where it was said.", example: 李四}
    Order:
      type: object
      required: [reference, amount, currency, payee]
      properties:
        reference: {$ref: "#/components/schemas/Reference"}
        amount: {$ref: "#/components/schemas/Amount"}
        currency: {$ref: "#/components/schemas/Currency"}
        payee: {$ref: "#/components/schemas/Payee"}
        note: {type: string, maxLength: 32, description: For the payee.}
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
        reason: {type: string, description: The same for people.}
        cause:
          type: string
          enum: [payee, payee_limit, amount, funds, settings, limit, unconfirmed, stopped]
          description: Why it failed or came back, which tells staff who can fix it. Without it, only usual codes such as `account_closed` have a cause.
        confirm_url: {type: string, description: "With `pending`: where the payee has to confirm, if they have to."}
        payee:
          $ref: "#/components/schemas/Payee"
          description: |
            As ordered. The ledger compares it with its order and opens a break if it differs. Spacing and letter case do not matter,
            and a value that is masked with `*` is skipped. Leave out what you shorten or transliterate.
        note: {type: string, description: "As ordered; compared like `payee`."}
    Problem:
      type: object
      required: [code]
      properties:
        code: {type: string}
        detail: {type: string}
