package shop

import io.orcastrike.api.*
import io.orcastrike.http.*
import java.time.Duration

data class Order(val item: String, val isGift: Boolean)
data class Receipt(val id: Int, val isPaid: Boolean, val note: String = "none")

class Orders : LoadTest {
  private lateinit var target: String
  private lateinit var http: Http

  override fun plan(parameters: Parameters): Plan {
    target = parameters.text("target", "http://localhost:8080")
    return Plan.named("orders")
      .target(target)
      .load("buyers", LoadProfile.iterations(10).users(2))
      .scenario("order", ::order)
      .threshold(Metric.p95().eachRequest().below(Duration.ofSeconds(2)))
      .threshold(Metric.errorRate().below(0.01))
      .build()
  }

  override fun prepare(drone: DroneContext) {
    http = Http.to(target).sharedConnections(10).open(drone)
  }

  private fun order(iteration: Iteration) {
    val user = http.user(iteration)
    val token = http.token(iteration, "login") { me, _ ->
      Grant.of(me.post("/login").text(), Duration.ofMinutes(15))
    }
    val receipt = iteration.step<Receipt>("checkout") {
      user.request().bearer(token).json(Order("tea", isGift = true)).post("/orders").json(Receipt::class.java)
    }
    iteration.require("paid", receipt.isPaid)
  }
}
