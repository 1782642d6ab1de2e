-- 10 categories of 40 products, 100 customers with 20 purchases each, and 150 tax regions.
insert into product (id, category, name, cents, details)
select x, mod(x, 10), 'Garden Chair, Model ' || x, 999 + 10 * x,
       'material=oak;colour=green;width=54 cm;depth=60 cm;height=92 cm;weight=7 kg;origin=Sweden;warranty=2 years;care=oil yearly;assembly=none'
from system_range(0, 399);

insert into product_tags (product_id, tags)
select mod(x, 400), 'tag ' || x / 400 from system_range(0, 1199);

insert into purchase (id, customer, product_id, quantity)
select x, x / 20, mod(7 * x, 400), 1 + mod(x, 3) from system_range(0, 1999);

insert into tax_rate (region, percent)
select x, 5 + mod(x, 20) from system_range(0, 149);
