import { checkDeliveryJob } from './harness/check.ts'
import { deliveryJobs } from './table/deliveries.ts'

deliveryJobs.forEach(checkDeliveryJob)
