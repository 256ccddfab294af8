/** What candidates ask about in any design interview, and the words that they use for it. */
export const SUBJECTS = {
  scope: 'scope, feature, functional, requirement, use case, core, focus, mvp, leave out, functionality, goal',
  users: 'dau, mau, daily active, monthly active, active user, user base, audience, how many user, how many people',
  traffic:
    'traffic, qps, rps, tps, throughput, load, scale, volume, per second, a second, per day, a day, per month, request, how many request',
  peak: 'peak, spike, spiky, burst, bursty, surge, busiest, rush hour, steady, seasonal, traffic pattern',
  ratio:
    'ratio, read heavy, write heavy, read write, read to write, read vs write, read versus write, mix, mostly read',
  growth: 'grow, growth, future, next year, long term, horizon, projection, forecast',
  skew: 'skew, hot, hotspot, viral, celebrity, popular, uniform, evenly, distribution, power law, long tail',
  size: 'size, how big, how large, payload, byte, kb, mb, gb, length, largest, biggest',
  storage: 'storage, how much data, total data, data set, dataset, terabyte, tb, petabyte, pb, capacity',
  retention: 'retention, retain, keep, how long keep, how far back, history, archive, expire, ttl, forever, purge',
  latency:
    'latency, how fast, how quickly, how quick, response time, p99, p95, percentile, millisecond, ms, speed, performance, slow',
  availability: 'availability, available, uptime, downtime, nines, sla, slo, highly available, reliability, reliable',
  consistency:
    'consistency, consistent, eventual, eventually, strong, strongly, stale, staleness, lag, linearizable, read your write',
  durability: 'durability, durable, lose, loss, data loss, rpo, drop, survive, persist',
  duplicates:
    'duplicate, twice, exactly once, at least once, at most once, idempotent, dedupe, retry, delivery guarantee',
  ordering: 'ordering, in order, out of order, sequence, fifo, reorder, ordered',
  regions:
    'region, global, globally, worldwide, geographic, geographically, geography, geo, continent, country, multi region, data center, datacenter, located, international',
  failure:
    'fail, failure, outage, down, unavailable, unreachable, disaster, failover, rto, degrade, fallback, fail open, fail closed',
  auth: 'auth, authentication, authenticate, authorization, login, log in, sign in, anonymous, account, permission, access control, identity',
  security: 'security, secure, encrypt, encryption, tls, sensitive',
  privacy: 'privacy, gdpr, compliance, regulation, regulatory, legal, pii, personal data, residency, pci, audit',
  abuse: 'abuse, spam, bot, malicious, phishing, fraud, ddos, attack, rate limit, moderation, scalper',
  clients: 'client, mobile, web, browser, platform, ios, android, desktop, device, sdk',
  analytics: 'analytics, statistics, stats, reporting, track, tracking, insight, dashboard',
  monitoring: 'monitoring, observability, alerting, logging, on call, metric',
  cost: 'cost, budget, price, expensive, cheap, money, spend',
  technology:
    'technology, stack, cloud, aws, on premises, on prem, managed service, existing, infrastructure, greenfield, from scratch, vendor, off the shelf, kafka, redis, dynamodb',
  team: 'team, engineer, headcount, timeline, deadline, launch date',
} as const;

export type StageSubject = keyof typeof SUBJECTS;
